import type { Provider } from "@landform/addrs";
import { type HttpAnswer, type HttpProblem, saveBody } from "@landform/http";

/** A module's package is named by its host only: the rest of a URL from a registry can be a credential. */
export type Download =
  { readonly kind: "provider"; readonly provider: Provider } | { readonly kind: "module"; readonly host: string };

/** How much of a package has arrived over HTTP. */
export interface DownloadProgress {
  /** The same object in every report of one download. */
  readonly download: Download;
  readonly receivedBytes: number;
  /** Undefined if the server does not say. */
  readonly totalBytes: number | undefined;
  /** The download has ended, successfully or not. */
  readonly isDone: boolean;
}

export type DownloadListener = (progress: DownloadProgress) => void;

/** Write the body of `answer` to a new file, and report the progress. */
export async function saveDownload(
  download: Download,
  answer: HttpAnswer,
  file: string,
  onDownload: DownloadListener | undefined,
): Promise<HttpProblem | undefined> {
  const totalBytes = Number(answer.headers.get("content-length")) || undefined;
  let progress: DownloadProgress = { download, receivedBytes: 0, totalBytes, isDone: false };
  const problem = await saveBody(answer, file, (receivedBytes) => {
    progress = { ...progress, receivedBytes };
    onDownload?.(progress);
  });
  onDownload?.({ ...progress, isDone: true });
  return problem;
}

import { formatProviderForDisplay } from "@landform/addrs";
import type { DownloadProgress } from "@landform/installer";
import { seconds } from "../progress.js";
import { progressBar } from "./status-area.js";

export interface DownloadStatus {
  readonly onEvent: (progress: DownloadProgress) => void;
  readonly lines: () => readonly string[];
}

/** A bar for each provider package that is being downloaded. */
export function downloadStatus(registryHost: string, now: () => number = Date.now): DownloadStatus {
  const downloads = new Map<string, DownloadProgress & { readonly since: number }>();
  const megabytes = (bytes: number): string => (bytes / 1e6).toFixed(1);
  return {
    onEvent(progress) {
      const name = formatProviderForDisplay(progress.provider, registryHost);
      if (progress.isDone) downloads.delete(name);
      else downloads.set(name, { ...progress, since: downloads.get(name)?.since ?? now() });
    },
    lines: () =>
      Array.from(downloads, ([name, { receivedBytes: received, totalBytes: total, since }]) => {
        const amount =
          total === undefined
            ? megabytes(received)
            : `${progressBar(received, total)} ${megabytes(received)} of ${megabytes(total)}`;
        return `  ${name} ${amount} MB, ${seconds(now() - since)}`;
      }),
  };
}

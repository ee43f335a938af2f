/** A request that is refused. Its message is shown to the client. */
export class RequestError extends Error {
  readonly status: 400 | 401 | 403 | 404 | 409 | 410 | 412 | 413 | 422 | 426 | 429 | 503;

  constructor(status: RequestError["status"], message: string) {
    super(message);
    this.status = status;
  }
}

/** A reason why a server or worker cannot start or go on, for the person who started it. */
export class SetupError extends Error {
  readonly summary: string;

  constructor(summary: string, detail: string) {
    super(detail);
    this.summary = summary;
  }
}

/** Writes one line of the operator's log. It must not be given secrets. */
export type Log = (message: string) => void;

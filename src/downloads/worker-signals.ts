/** The messages with which a Worker and its parent coordinate downloads. Their other listeners never see these. */
export const WORKER_STARTED = 'highwater: the Worker has started';
/** The reason follows this text. */
export const DOWNLOAD_FAILED = 'highwater: a download failed: ';
export const RETRY_DOWNLOADS = 'highwater: retry the downloads';

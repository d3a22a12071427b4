export interface ExitStatus {
  readonly code: number;
  readonly reason: string;
}

export const SIGTERM_EXIT: ExitStatus = { code: 143, reason: 'SIGTERM' };

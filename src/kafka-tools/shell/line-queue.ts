/** Lines on their way from one writer to one reader, such as a pipe or the keyboard's buffer. */
export class LineQueue {
  isClosed = false;
  private lines: string[] = [];
  private next = 0;
  private wake: (() => void) | null = null;

  push(line: string): void {
    if (this.isClosed) return;
    this.lines.push(line);
    this.wake?.();
  }

  /** Ends the input. The lines that are already queued can still be read. */
  close(): void {
    this.isClosed = true;
    this.wake?.();
  }

  clear(): void {
    this.lines = [];
    this.next = 0;
  }

  /** Waits for the next line and returns it without removing it. Returns null at the end, or if the signal is aborted. */
  async peek(signal?: AbortSignal): Promise<string | null> {
    while (this.next === this.lines.length && !this.isClosed && signal?.aborted !== true) await this.changed(signal);
    return signal?.aborted === true ? null : (this.lines[this.next] ?? null);
  }

  /** Waits for the next line. Returns null at the end, or if the signal is aborted. */
  async read(signal?: AbortSignal): Promise<string | null> {
    const line = await this.peek(signal);
    if (line !== null && ++this.next >= this.lines.length) this.clear();
    return line;
  }

  private changed(signal: AbortSignal | undefined): Promise<void> {
    return new Promise((resolve) => {
      const wake = (): void => {
        signal?.removeEventListener('abort', wake);
        resolve();
      };
      signal?.addEventListener('abort', wake);
      this.wake = wake;
    });
  }
}

/** Returns a closed queue that holds the lines of a text, with their line breaks. */
export function queueOf(text: string): LineQueue {
  const queue = new LineQueue();
  for (const line of text.match(/[^\n]*\n|[^\n]+/g) ?? []) queue.push(line);
  queue.close();
  return queue;
}

/** Collects text and passes on each complete line with its line break. `flush` passes on the rest. */
export function lineWriter(take: (line: string) => void): {
  readonly write: (text: string) => void;
  readonly flush: () => void;
} {
  let rest = '';
  return {
    write: (text) => {
      const lines = (rest + text).split('\n');
      rest = lines.pop() ?? '';
      for (const line of lines) take(`${line}\n`);
    },
    flush: () => {
      if (rest !== '') take(rest);
      rest = '';
    },
  };
}

export function withoutBreak(line: string): string {
  return line.endsWith('\n') ? line.slice(0, -1) : line;
}

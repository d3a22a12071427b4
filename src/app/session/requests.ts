/** Correlates requests to a Worker with their responses by id. */
export interface Requests<Result> {
  ask(send: (request: number) => void): Promise<Result>;
  answer(request: number, answer: Result): void;
  /** Resolves all pending requests with this value. */
  end(answer: Result): void;
}

export function newRequests<Result>(): Requests<Result> {
  const waiting = new Map<number, (answer: Result) => void>();
  let next = 1;
  return {
    ask: (send) =>
      new Promise((resolve) => {
        const request = next++;
        waiting.set(request, resolve);
        send(request);
      }),
    answer: (request, answer) => {
      waiting.get(request)?.(answer);
      waiting.delete(request);
    },
    end: (answer) => {
      for (const resolve of waiting.values()) resolve(answer);
      waiting.clear();
    },
  };
}

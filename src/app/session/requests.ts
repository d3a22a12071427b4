/** Correlates requests to a Worker with their responses by id. */
export interface Requests<Answer> {
  ask(send: (request: number) => void): Promise<Answer>;
  answer(request: number, answer: Answer): void;
  /** Resolves all pending requests with this value. */
  end(answer: Answer): void;
}

export function newRequests<Answer>(): Requests<Answer> {
  const waiting = new Map<number, (answer: Answer) => void>();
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

import { statementOf, type Program } from '../../../engine/client/application/statements.ts';

/** A point in an instance's run, which does not depend on time or on the number of empty polls before an order. */
export interface Point {
  readonly line: number;
  /** The number of orders that the instance has received from poll() and from loops over orders. */
  readonly received: number;
  /** How often the instance has reached the line since it last received an order, counted from 1. */
  readonly visit: number;
}

/** Follows a simulated or a real instance, and names the points of its run. */
export class Progress {
  received = 0;
  readonly #program: Program;
  readonly #visits = new Map<number, number>();

  constructor(program: Program) {
    this.#program = program;
  }

  receive(orderCount: number): void {
    this.received += orderCount;
    if (orderCount > 0) this.#visits.clear();
  }

  reach(line: number): Point {
    const { block, declares } = statementOf(this.#program[line - 2] ?? 'end');
    if (block === 'loop' && declares === 'order') this.receive(1);
    const visit = (this.#visits.get(line) ?? 0) + 1;
    this.#visits.set(line, visit);
    return { line, received: this.received, visit };
  }

  /** Returns the number of complete rounds of `while (true)` since the last order. */
  get idleRounds(): number {
    return Math.max(0, (this.#visits.get(this.#program.indexOf('whileTrue') + 1) ?? 0) - 1);
  }
}

export function isSamePoint(a: Point, b: Point): boolean {
  return a.line === b.line && a.received === b.received && a.visit === b.visit;
}

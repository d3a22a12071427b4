/** A frame in which time is moved on and a view is asked for. */
export interface Turn {
  readonly wallMs: number;
  /** How long the frames took that were left out since the turn before. However long that is, it is no sign of a busy computer. */
  readonly leftOutMs: number;
}

export interface FrameTurns {
  readonly pace: (leastPauseMs: number) => void;
  /** In a frame while time moves; null where it is left out. */
  readonly whileMoving: (wallMs: number) => Turn | null;
  /** In one after which time may stand still: it is never left out, and neither is the next. */
  readonly atRest: (wallMs: number) => Turn;
}

/** Says which frames have a turn: at first, all. */
export function frameTurns(): FrameTurns {
  let [pauseMs, turnMs, leftOutMs] = [0, -Infinity, 0];
  const take = (wallMs: number): Turn => {
    const turn = { wallMs, leftOutMs };
    leftOutMs = 0;
    return turn;
  };
  return {
    pace: (leastPauseMs) => void (pauseMs = leastPauseMs),
    whileMoving: (wallMs) => {
      if (wallMs - turnMs < pauseMs) {
        leftOutMs = wallMs - turnMs;
        return null;
      }
      turnMs = wallMs;
      return take(wallMs);
    },
    atRest: (wallMs) => {
      turnMs = -Infinity;
      return take(wallMs);
    },
  };
}

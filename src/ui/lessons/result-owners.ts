import { hashOf } from '../../lessons/results/fingerprint.ts';
import type { HandIn } from '../../lessons/results/hand-in.ts';
import type { LessonResult } from '../../lessons/results/result-link.ts';
import { readStoredList, writeStored } from './local-storage.ts';

type Owner = Pick<HandIn, 'name' | 'studentNumber'>;

/** Remembers who has handed in a result, so that the next learner at this computer does not send it too. Null forgets it. */
export function setOwner(result: LessonResult, owner: Owner | null): void {
  writeStored(keyOf(result), owner === null ? null : JSON.stringify([owner.name, owner.studentNumber]));
}

/** Returns who has handed in a result, if that was somebody else. */
export function otherOwnerOf(result: LessonResult, learner: Owner): string | null {
  const [name = '', number = ''] = readStoredList(keyOf(result));
  const isSame = number === '' ? ['', learner.name].includes(name) : number === learner.studentNumber;
  return isSame ? null : `${name} ${number}`.trim();
}

function keyOf(result: LessonResult): string {
  return `highwater.result-owner.${hashOf([result])}`;
}

import { fileNameOf } from '../../lessons/file-name.ts';
import { isUnnamed } from '../../lessons/work/identity.ts';
import type { Learner } from '../../lessons/work/learners.ts';
import { progressJson } from '../../lessons/work/progress-file.ts';
import { saveFile } from '../interactions/save-file.ts';
import { joinedCourses } from './chosen-path.ts';

/** Downloads all of a learner's work, with the courses that this browser has joined. */
export function exportProgress({ identity, work }: Learner): void {
  const name = isUnnamed(identity) ? '' : ` ${identity.studentNumber} ${identity.name}`;
  const json = progressJson({ learner: identity, courses: joinedCourses(), work });
  saveFile(fileNameOf(`highwater-progress${name}`, 'json'), new Blob([JSON.stringify(json)]));
}

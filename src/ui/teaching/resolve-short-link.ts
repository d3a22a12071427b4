import { isCourse, lessonsIn } from '../../lessons/assignment.ts';
import { encodeLessonLink } from '../../lessons/lesson-link.ts';
import { encodeCourseLink } from '../../lessons/own-course.ts';
import { decodeShortLink, SHORT_LINK_HEAD } from '../../lessons/short-link.ts';
import type { DecodedLink } from '../../scenario/links/shared-run.ts';
import { fetchHosted, rememberHostedFile } from '../lessons/hosted-files.ts';
import { keepVersions } from '../lessons/shared-versions.ts';

/** Returns the full link that a short one stands for, or why there is none. */
export async function resolveShortLink(link: string): Promise<string | DecodedLink> {
  const rejected = { ok: false, position: SHORT_LINK_HEAD.length } as const;
  const file = decodeShortLink(link);
  if (file === null)
    return { ...rejected, reason: 'expected the name of a file beside this page, without a folder or a host' };
  const hosted = await fetchHosted(file);
  if (!hosted.ok) return { ok: false, position: 0, reason: `${hosted.path} ${hosted.reason}` };
  const assignment = hosted.value;
  rememberHostedFile(assignment, file);
  // A teacher can then mark in any browser that has opened the link.
  keepVersions(lessonsIn(assignment));
  return isCourse(assignment) ? encodeCourseLink(assignment) : encodeLessonLink(assignment, assignment.run.seed);
}

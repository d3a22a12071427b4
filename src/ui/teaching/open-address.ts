import type { Playground } from '../../app/playground.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import { COURSE_HEAD, decodeCourseLink } from '../../lessons/own-course.ts';
import type { DecodedLink } from '../../scenario/links/shared-run.ts';
import { joinCourse } from '../lessons/chosen-path.ts';
import { readDraft, listUnreadableDrafts } from '../lessons/drafts.ts';
import { DRAFT_HEAD, openDraft } from '../lessons/open-draft.ts';

interface TeachingAddress {
  readonly link: DecodedLink | null;
  readonly opensAnew: true;
  readonly begin: (playground: Playground) => void;
}

/** Opens the address of a draft, a course or a result. */
export function openTeachingAddress(hash: string): TeachingAddress {
  if (hash.startsWith(DRAFT_HEAD)) {
    const draft = readDraft(hash.slice(DRAFT_HEAD.length));
    // The list of drafts says why one cannot be read, and offers its file.
    if (draft === null && listUnreadableDrafts().some(({ id }) => DRAFT_HEAD + id === hash))
      return accepted(({ store }) => setUiState(store, { dialog: 'teaching' }));
    return draft === null
      ? rejected(0, 'this is the address of a draft in another browser; ask its author for the link from Share')
      : accepted((playground) => void openDraft(playground, draft));
  }
  const course = hash.startsWith(COURSE_HEAD) ? decodeCourseLink(hash) : null;
  if (course?.ok === false) return rejected(COURSE_HEAD.length, `${course.path} ${course.reason}`.trim());
  return accepted(({ store, session }) => {
    session.clearLink();
    if (course !== null) joinCourse(course.value);
    setUiState(store, course === null ? { dialog: 'teaching', given: hash } : { dialog: 'lessons' });
  });
}

function accepted(begin: TeachingAddress['begin']): TeachingAddress {
  return { link: null, opensAnew: true, begin };
}

function rejected(position: number, reason: string): TeachingAddress {
  return { link: { ok: false, position, reason }, opensAnew: true, begin: () => undefined };
}

import { useEffect, useEffectEvent, useState, type ReactNode } from 'react';
import {
  assignmentId,
  assignmentText,
  isCourse,
  lessonsIn,
  titleOf,
  type Assignment,
} from '../../lessons/assignment.ts';
import { fileNameOf } from '../../lessons/file-name.ts';
import { encodeLessonLink } from '../../lessons/lesson-link.ts';
import { encodeCourseLink } from '../../lessons/own-course.ts';
import { encodeShortLink, hostedFileOf } from '../../lessons/short-link.ts';
import { LocalLinkWarning } from '../components/LocalLinkWarning.tsx';
import { Field } from '../components/Modal.tsx';
import { usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import { knownHostedFile } from './hosted-files.ts';
import { LinkOrFile } from './LinkOrFile.tsx';
import { keepVersions } from './shared-versions.ts';
import { useHostedFile } from './use-hosted-file.ts';
import '../theme/short-link.css';
import { ProjectedLink } from './ProjectedLink.tsx';

interface ShareAssignmentProps {
  readonly assignment: Assignment;
  readonly seed?: number;
  /** Further buttons. */
  readonly children?: ReactNode;
}

/** Offers a lesson or a course as a link, a short link, embed code or a file, and keeps that version for marking. */
export function ShareAssignment({ assignment, seed, children }: ShareAssignmentProps) {
  const { teaching } = usePanelStrings();
  const { language } = usePlayground(({ preferences }) => preferences);
  const known = knownHostedFile(assignmentId(assignment));
  const [isShort, setIsShort] = useState(known !== null);
  const [isEmbedded, setIsEmbedded] = useState(false);
  const [typedName, setTypedName] = useState<string | null>(null);
  const defaultName = known ?? fileNameOf(titleOf(assignment, language), 'json');
  const file = hostedFileOf(typedName ?? defaultName);
  const hosted = useHostedFile(assignment, isShort ? file : null);
  const full = isCourse(assignment)
    ? encodeCourseLink(assignment)
    : encodeLessonLink(assignment, seed ?? assignment.run.seed);
  const short = file !== null && (hosted === 'same' || hosted === 'otherVersion') ? encodeShortLink(file) : null;
  const fragment = isShort ? short : full;
  const [isKept, setIsKept] = useState(true);
  const keep = useEffectEvent(() => setIsKept(keepVersions(lessonsIn(assignment))));
  useEffect(() => keep(), [full]);
  return (
    <>
      {isEmbedded || fragment === null ? null : <ProjectedLink fragment={fragment} />}
      <LocalLinkWarning />
      <div className="share-options">
        <label className="field check">
          <input type="checkbox" checked={isShort} onChange={() => setIsShort(!isShort)} />
          {teaching.shortLink}
        </label>
        <label className="field check">
          <input type="checkbox" checked={isEmbedded} onChange={() => setIsEmbedded(!isEmbedded)} />
          {teaching.embedCode}
        </label>
      </div>
      {isShort ? (
        <>
          <Field label={teaching.hostedFile}>
            <input
              value={typedName ?? defaultName}
              spellCheck={false}
              onChange={(event) => setTypedName(event.currentTarget.value)}
            />
          </Field>
          <p className={hosted === 'otherVersion' ? 'refusal' : 'note'} role="status">
            {file === null ? teaching.badFileName : teaching.hosted[hosted]}
          </p>
        </>
      ) : null}
      {isKept ? null : <p className="refusal">{teaching.versionNotKept}</p>}
      <LinkOrFile
        fragment={fragment}
        isEmbedded={isEmbedded}
        fileName={file ?? defaultName}
        content={() => assignmentText(assignment)}
      >
        {children}
      </LinkOrFile>
    </>
  );
}

import { Fragment, useState } from 'react';
import { CLASS_PLAN } from '../../lessons/class-plan.ts';
import { lessonOf } from '../../lessons/course/course.ts';
import { FURTHER_PATHS, PATHS } from '../../lessons/course/paths.ts';
import { encodeLessonLink } from '../../lessons/lesson-link.ts';
import type { Chapter, Lesson } from '../../lessons/format/lesson.ts';
import { positionInCourse } from '../../lessons/position-in-course.ts';
import { pageAddress } from '../interactions/page-address.ts';
import type { Dictionary } from '../i18n/en.ts';
import { SeedChoice } from './SeedChoice.tsx';
import { inMode } from '../../lessons/modes.ts';
import type { Language } from '../../engine/kernel/language.ts';

const PRINTED_PATHS = [...PATHS, ...PATHS.flatMap(({ practice }) => practice ?? []), ...FURTHER_PATHS];

interface HandoutProps {
  readonly language: Language;
  readonly strings: Dictionary['lessons'];
}

/** The printable course, with a 50-minute class plan and each lesson's question, takeaway and link. */
export function Handout({ language, strings }: HandoutProps) {
  const { paper } = strings;
  const [seed, setSeed] = useState<number | null>(null);
  const starts = CLASS_PLAN.map((_, i) => CLASS_PLAN.slice(0, i).reduce((sum, one) => sum + one.minutes, 0));
  return (
    <main className="handout" lang={language}>
      <header>
        <h1>{paper.title}</h1>
        <button type="button" className="btn pri" onClick={() => window.print()}>
          {paper.print}
        </button>
      </header>
      <p>{paper.hint}</p>
      <p>{paper.keys}</p>
      <SeedChoice strings={strings} unchanged={paper.ownSeeds} seed={seed} onChange={setSeed} />
      <h2>{paper.plan}</h2>
      <table>
        <tbody>
          {CLASS_PLAN.map((row, i) => {
            const lesson = lessonOf(row.lesson);
            return (
              <tr key={i}>
                <th scope="row">{paper.minutes(starts[i] ?? 0, (starts[i] ?? 0) + row.minutes)}</th>
                <td>
                  {lesson === undefined ? null : (
                    <b>{`${positionInCourse(lesson)?.number ?? ''} ${lesson.title[language]}`.trim()}</b>
                  )}
                  <span>{row.does[language]}</span>
                </td>
              </tr>
            );
          })}
        </tbody>
      </table>
      {PRINTED_PATHS.map((path) => (
        <Fragment key={path.id}>
          <h2>{path.title[language]}</h2>
          {path.chapters.map((chapter) => (
            <section key={chapter.id}>
              {path.chapters.length > 1 ? <h3>{chapter.title[language]}</h3> : null}
              <HandoutChapter chapter={chapter} language={language} seed={seed} />
            </section>
          ))}
        </Fragment>
      ))}
    </main>
  );
}

interface HandoutChapterProps {
  readonly chapter: Chapter;
  readonly seed: number | null;
  readonly language: Language;
}

function HandoutChapter({ chapter, language, seed }: HandoutChapterProps) {
  const address = (lesson: Lesson): string =>
    pageAddress() + encodeLessonLink(inMode(lesson, 'kraft'), seed ?? lesson.run.seed);
  return (
    <ul>
      {chapter.lessons.map((lesson) => (
        <li key={lesson.id}>
          <span className="handout-number">{positionInCourse(lesson)?.number ?? '·'}</span>
          <div>
            <b>{lesson.title[language]}</b>
            <p>{lesson.question[language]}</p>
            <p>{lesson.remember[language]}</p>
            <a href={address(lesson)}>{address(lesson)}</a>
          </div>
        </li>
      ))}
    </ul>
  );
}

import { TABLE_WORDS } from '../../lessons/results/table-words.ts';
import { encodeLink } from '../../scenario/links/link.ts';
import { Icon } from '../components/Icon.tsx';
import { usePage, usePlayground, usePanelStrings } from '../context/playground-context.tsx';
import { pageAddress } from '../interactions/page-address.ts';
import { saveFile } from '../interactions/save-file.ts';
import { useMemo, useState } from 'react';
import { isCourse, titleOf, type Assignment } from '../../lessons/assignment.ts';
import type { ClassResults } from '../../lessons/results/class-results.ts';
import { lessonTable } from '../../lessons/results/lesson-table.ts';
import { scoreTable } from '../../lessons/results/score-table.ts';
import { quoteOtherLines } from '../../lessons/results/remarks.ts';
import { csvLines, type ResultsTable } from '../../lessons/results/results-table.ts';
import { fileNameOf } from '../../lessons/file-name.ts';
import type { SharedRun } from '../../scenario/links/shared-run.ts';

/** Thousands of rows take seconds to lay out, so the rest is drawn on request. The CSV always has them all. */
const FIRST_ROW_COUNT = 300;

/** Shows the learners' scores, or every attempt at one lesson. */
export function ClassTable({
  assignment,
  results,
}: {
  readonly assignment: Assignment;
  readonly results: ClassResults;
}) {
  const { playground } = usePage();
  const { teaching } = usePanelStrings();
  const language = usePlayground((state) => state.preferences.language);
  const [lessonId, setLessonId] = useState(isCourse(assignment) ? '' : assignment.id);
  const lesson = results.lessons.find(({ id }) => id === lessonId);
  const table = useMemo(
    () => (lesson === undefined ? scoreTable(results, language) : lessonTable(results, lesson, language)),
    [results, lesson, language],
  );
  const [showsAll, setShowsAll] = useState(false);
  const rows = showsAll ? table.rows : table.rows.slice(0, FIRST_ROW_COUNT);
  const title = titleOf(lesson ?? assignment, language);
  const { caveat, scoring, reached, notReached, showAllRows } = TABLE_WORDS[language];
  const save = (): void =>
    saveFile(
      fileNameOf(teaching[lesson === undefined ? 'scores' : 'attemptsAt'](title), 'csv'),
      new Blob(
        csvLines(table).map((line) => `${line}\r\n`),
        { type: 'text/csv' },
      ),
    );
  const open = (played: SharedRun, name: string): void => {
    const run = { ...played, intro: { title: name, note: title } };
    const encoded = encodeLink(run);
    // Another tab leaves the table in view. A run that does not fit in a link opens in this one.
    if (encoded.ok) window.open(pageAddress() + encoded.link, '_blank', 'noopener');
    else playground.openRun(run);
  };
  return (
    <>
      <div className="teaching-row">
        <div className="field">
          <select
            aria-label={teaching.table}
            value={lesson?.id ?? ''}
            onChange={(event) => setLessonId(event.currentTarget.value)}
          >
            <option value="">{teaching.scores(titleOf(assignment, language))}</option>
            {results.lessons.map((listed) => (
              <option key={listed.id} value={listed.id}>
                {teaching.attemptsAt(listed.title[language])}
              </option>
            ))}
          </select>
        </div>
        <button type="button" className="btn" onClick={save}>
          <Icon name="save" size={14} />
          {teaching.exportCsv}
        </button>
        {rows.length === table.rows.length ? null : (
          <button type="button" className="btn" onClick={() => setShowsAll(true)}>
            {showAllRows(table.rows.length)}
          </button>
        )}
      </div>
      <div className="results-columns">
        <div className="results-table" role="group" aria-label={teaching.tabs.results} tabIndex={0}>
          <table>
            <thead>
              <tr>
                {table.header.map((name) => (
                  <th key={name} scope="col">
                    {name}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {rows.map(([line, name = '', ...cells], i) => {
                const run = table.runs?.[i];
                return (
                  <tr key={i}>
                    <td className="dim">{line}</td>
                    <th scope="row">
                      {run !== undefined ? (
                        <button type="button" title={teaching.openRun(name)} onClick={() => open(run, name)}>
                          {name}
                        </button>
                      ) : (
                        name
                      )}
                    </th>
                    {cells.map((cell, column) => (
                      <td
                        key={column}
                        title={cell}
                        className={cell === reached ? 'is-reached' : cell === notReached ? 'is-missed' : undefined}
                      >
                        {cell}
                      </td>
                    ))}
                  </tr>
                );
              })}
            </tbody>
          </table>
        </div>
        <Totals summary={table.summary} results={results} />
      </div>
      <p className="note">{lesson === undefined ? `${scoring} ${caveat}` : caveat}</p>
    </>
  );
}

function Totals({ summary, results }: { readonly summary: ResultsTable['summary']; readonly results: ClassResults }) {
  const { teaching } = usePanelStrings();
  const { otherLines } = TABLE_WORDS[usePlayground((state) => state.preferences.language)];
  const skipped = quoteOtherLines(results);
  return (
    <div className="results-notes" role="group" aria-label={teaching.totals} tabIndex={0}>
      {skipped.length === 0 ? null : (
        <details>
          <summary>{otherLines(skipped.length)}</summary>
          {skipped.map((line) => (
            <p key={line}>{line}</p>
          ))}
        </details>
      )}
      <dl className="results-summary">
        {summary.map(({ heading, lines }) => (
          <div key={heading}>
            <dt>{heading}</dt>
            {lines.map((line, i) => (
              <dd key={i}>{line}</dd>
            ))}
          </div>
        ))}
      </dl>
    </div>
  );
}

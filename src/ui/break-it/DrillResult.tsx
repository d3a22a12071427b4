import { runOfScenario } from '../../app/break-it/break-it.ts';
import { isRunning } from '../../app/break-it/run-search.ts';
import { drillTable, type DrillTable } from '../../simulation/drill/drill-table.ts';
import { Icon } from '../components/Icon.tsx';
import { usePage, usePlayground, usePanelStrings } from '../context/playground-context.tsx';
import { AcceptedChanges } from './Fixes.tsx';
import { SearchFailure, Settings } from './ResultParts.tsx';
import { useBreakItState, useOpenRun } from './use-break-it.ts';
import { ConnectionResults } from '../connections/ConnectionResults.tsx';

/** Shows the rows of a drill as they arrive, and the verdict once it has finished or was cancelled. */
export function DrillResult() {
  const strings = usePanelStrings().breakIt;
  const { manageRun } = usePage().playground.session.can;
  const language = usePlayground((state) => state.preferences.language);
  const drill = useBreakItState((state) => state.status?.drill ?? null);
  const table = drill && drillTable(drill.plan, drill.rows, language);
  const connections = drill?.plan.connections ?? null;
  const openRun = useOpenRun();
  const hasEnded = useBreakItState(({ status }) => status !== null && !isRunning(status));
  return (
    <div className="break-result">
      <div className="break-head">
        <div aria-live="polite">
          <h2>{hasEnded && table !== null ? table.verdict : strings.drill.question}</h2>
          <Settings />
          <p>{table?.cluster ?? strings.drill.howTo}</p>
          {manageRun ? null : <p>{strings.served}</p>}
        </div>
      </div>
      <AcceptedChanges />
      {table === null ? null : (
        <>
          <Rows table={table} />
          {connections === null ? null : <ConnectionResults report={connections} onOpen={openRun} />}
          <Remarks heading={table.headings.warnings} texts={table.warnings} />
          <Remarks heading={table.headings.assumptions} texts={table.assumptions} />
          <small>{table.notes.join(' ')}</small>
        </>
      )}
      <SearchFailure />
    </div>
  );
}

function Remarks({ heading, texts }: { readonly heading: string; readonly texts: readonly string[] }) {
  return texts.length === 0 ? null : (
    <section className="drill-remarks">
      <h3>{heading}</h3>
      <ul>
        {texts.map((text) => (
          <li key={text}>{text}</li>
        ))}
      </ul>
    </section>
  );
}

function Rows({ table: { header, rows } }: { readonly table: DrillTable }) {
  const strings = usePanelStrings().breakIt;
  const openRun = useOpenRun();
  return (
    <div className="break-card drill-table">
      <table>
        <thead>
          <tr>
            {header.map((text) => (
              <th key={text} scope="col">
                {text}
              </th>
            ))}
            <th scope="col">
              <span className="sr-only">{strings.play}</span>
            </th>
          </tr>
        </thead>
        {rows.map(({ row, name, cells, cause }) => (
          <tbody key={row.index}>
            <tr>
              <th scope="rowgroup" rowSpan={2}>
                {name}
              </th>
              {cells.map(({ text, isBad }, i) => (
                <td key={header[i + 1]} className={isBad ? 'bad' : undefined}>
                  {text}
                </td>
              ))}
              <td rowSpan={2}>
                {row.isPlayed ? (
                  <button
                    type="button"
                    className="btn"
                    aria-label={`${strings.play}: ${name}`}
                    onClick={() => openRun({ ...runOfScenario(row.scenario), look: row.look })}
                  >
                    <Icon name="play" size={14} />
                    {strings.play}
                  </button>
                ) : null}
              </td>
            </tr>
            <tr>
              <td colSpan={cells.length}>{cause}</td>
            </tr>
          </tbody>
        ))}
      </table>
    </div>
  );
}

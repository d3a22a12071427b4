import { Fragment, useState, type ReactNode } from 'react';
import type { ConfigRow, ConfigSubject } from '../../../projection/configs/config-rows.ts';
import { readableAmount } from '../../../projection/configs/readable-amount.ts';
import { usePlayground } from '../../context/playground-context.tsx';
import { usePanelWords } from '../../context/use-panel-words.ts';
import { Prose } from '../../glossary/Prose.tsx';
import { ConfigForm } from './ConfigForm.tsx';
import { meaningOf } from './meaning.ts';

/** One config: what is in force, what it does, who says so, and Kafka's default; changed in place where a running cluster takes it. */
export function ConfigItem({ row, subject }: { readonly row: ConfigRow; readonly subject: ConfigSubject }) {
  const words = usePanelWords().configs;
  const language = usePlayground((state) => state.preferences.language);
  const [isOpen, setOpen] = useState(false);
  const { name, value, kafkaDefault, source, from } = row;
  const canChange = row.changeable && (row.obeyed || source !== 'kafka');
  return (
    <li className={source === 'kafka' ? 'config' : 'config differs'}>
      <h4>{breakable(name)}</h4>
      <output>
        {value === null || value === '' ? words.noValue : value}
        <Amount row={row} />
      </output>
      <p>
        <Prose text={meaningOf(row, words, language)} within="control" />
      </p>
      <p className="config-facts">
        <span className="config-source">
          {value === null && from !== null ? words.counts(from) : words.sources[source]}
          {value === null || from === null ? null : ` ${words.givenBy(from)}`}
        </span>
        {source === 'kafka' ? null : (
          <span>{words.kafkaDefault(kafkaDefault === null || kafkaDefault === '' ? words.noValue : kafkaDefault)}</span>
        )}
        {row.changeable || !row.obeyed ? null : <span>{words.onlyAtStart}</span>}
      </p>
      {canChange && !isOpen ? (
        <button type="button" className="btn low" aria-label={words.changeOf(name)} onClick={() => setOpen(true)}>
          {words.change}
        </button>
      ) : null}
      {isOpen ? <ConfigForm row={row} subject={subject} onClose={() => setOpen(false)} /> : null}
    </li>
  );
}

/** The same in days or megabytes. */
function Amount({ row }: { readonly row: ConfigRow }) {
  const { amounts } = usePanelWords().configs;
  const amount = row.value === null ? null : readableAmount(row.name, row.value);
  return amount === null ? null : <small>{amounts[amount.unit](amount.count)}</small>;
}

/** A long name breaks after a dot, not within a word. */
function breakable(name: string): ReactNode {
  return name.split('.').map((part, i) => (
    <Fragment key={i}>
      {i === 0 ? null : '.'}
      {i === 0 ? null : <wbr />}
      {part}
    </Fragment>
  ));
}

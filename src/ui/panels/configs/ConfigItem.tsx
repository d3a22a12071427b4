import { Fragment, useState, type ReactNode } from 'react';
import type { ConfigRow, ConfigSubject } from '../../../projection/configs/config-rows.ts';
import { readableAmount } from '../../../projection/configs/readable-amount.ts';
import { usePanelStrings } from '../../context/playground-context.tsx';
import { Prose } from '../../glossary/Prose.tsx';
import { ConfigForm } from './ConfigForm.tsx';
import { describeConfig } from './config-description.ts';

interface ConfigItemProps {
  readonly row: ConfigRow;
  readonly subject: ConfigSubject;
  readonly startsOpen: boolean;
}

/** Shows a config's effective value, description, source and Kafka default. Dynamic configs can be edited in place. */
export function ConfigItem({ row, subject, startsOpen }: ConfigItemProps) {
  const dictionary = usePanelStrings();
  const strings = dictionary.configs;
  const { name, value, kafkaDefault, source, from } = row;
  const canChange = row.changeable && (row.obeyed || source !== 'kafka');
  const [isOpen, setOpen] = useState(startsOpen && canChange);
  return (
    <li className={source === 'kafka' ? 'config' : 'config differs'}>
      <h4>{breakable(name)}</h4>
      <output>
        {value === null || value === '' ? strings.noValue : value}
        <Amount row={row} />
      </output>
      <p>
        <Prose text={describeConfig(row, dictionary)} within="control" />
      </p>
      <p className="config-facts">
        <span className="config-source">
          {value === null && from !== null ? strings.counts(from) : strings.sources[source]}
          {value === null || from === null ? null : ` ${strings.givenBy(from)}`}
        </span>
        {source === 'kafka' ? null : (
          <span>
            {strings.kafkaDefault(kafkaDefault === null || kafkaDefault === '' ? strings.noValue : kafkaDefault)}
          </span>
        )}
        {row.changeable || !row.obeyed ? null : <span>{strings.onlyAtStart}</span>}
      </p>
      {canChange && !isOpen ? (
        <button type="button" className="btn low" aria-label={strings.changeOf(name)} onClick={() => setOpen(true)}>
          {strings.change}
        </button>
      ) : null}
      {isOpen ? <ConfigForm row={row} subject={subject} onClose={() => setOpen(false)} /> : null}
    </li>
  );
}

/** Shows the value in readable units, such as days or megabytes. */
function Amount({ row }: { readonly row: ConfigRow }) {
  const { amounts } = usePanelStrings().configs;
  const amount = row.value === null ? null : readableAmount(row.name, row.value);
  return amount === null ? null : <small>{amounts[amount.unit](amount.count)}</small>;
}

/** Allows line breaks after the dots in a name. */
function breakable(name: string): ReactNode {
  return name.split('.').map((part, i) => (
    <Fragment key={i}>
      {i === 0 ? null : '.'}
      {i === 0 ? null : <wbr />}
      {part}
    </Fragment>
  ));
}

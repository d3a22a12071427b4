import { useMemo, useState } from 'react';
import { usePlayground, useStrings, usePanelStrings } from '../context/playground-context.tsx';
import { Field, Modal } from '../components/Modal.tsx';
import { findTerms } from './find-terms.ts';
import { Definition } from './TermCard.tsx';

/** Lists the terms alphabetically, searchable by name, definition or Kafka's term. */
export function GlossaryDialog() {
  const strings = useStrings();
  const language = usePlayground((state) => state.preferences.language);
  const [wanted, setWanted] = useState('');
  const explanations = usePanelStrings().definitions;
  const found = useMemo(() => findTerms(explanations, language, wanted), [explanations, language, wanted]);
  return (
    <Modal help="learn/stage" title={strings.glossary.title}>
      <Field label={strings.glossary.find}>
        <input type="search" value={wanted} onChange={(event) => setWanted(event.currentTarget.value)} />
      </Field>
      {found.length === 0 ? <p className="empty">{strings.glossary.nothingFound}</p> : null}
      <dl className="glossary-list">
        {found.map((term) => (
          <div key={term}>
            <dt>{explanations[term].name}</dt>
            <dd>
              <Definition term={term} text={explanations[term].text} onLeave={() => undefined} />
            </dd>
          </div>
        ))}
      </dl>
    </Modal>
  );
}

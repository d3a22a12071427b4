import { Menu } from '@base-ui/react/menu';
import { useRef } from 'react';
import { javaNames, statementOf, type JavaNames, type StatementName } from '../../projection/application-code.ts';
import { STATEMENT_TEXTS } from '../../lessons/code/statement-texts.ts';
import { Icon } from '../components/Icon.tsx';
import { usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import { JavaText } from '../components/CodeListing.tsx';
import { useExercise } from './use-exercise.ts';

interface AddStatementProps {
  readonly afterLine: number;
  readonly onAdd: (name: StatementName) => void;
}

/** Lists the statements that the exercise offers, each with what it does. */
export function AddStatement({ afterLine, onAdd }: AddStatementProps) {
  const strings = usePanelStrings().code.editor;
  const texts = STATEMENT_TEXTS[usePlayground((state) => state.preferences.language)];
  const session = useExercise();
  const { application, statements } = session.exercise;
  const names = javaNames(application);
  const codeAtOpening = useRef(session.state.code);
  return (
    <Menu.Root
      modal={false}
      onOpenChange={(isOpen) => {
        if (isOpen) codeAtOpening.current = session.state.code;
      }}
    >
      <Menu.Trigger className="btn code-add" aria-label={strings.addStatement}>
        <Icon name="plus" size={13} />
        {strings.statement}
      </Menu.Trigger>
      <Menu.Portal>
        <Menu.Positioner className="popup-layer" side="top" align="start" sideOffset={4} collisionPadding={8}>
          {/* After an edit, the new line has the focus. */}
          <Menu.Popup className="menu-list code-menu" finalFocus={() => session.state.code === codeAtOpening.current}>
            <Menu.Group>
              <Menu.GroupLabel className="menu-group-heading">{strings.addAfter(afterLine)}</Menu.GroupLabel>
              {statements.map((name) => (
                <Menu.Item key={name} className="menu-item" onClick={() => onAdd(name)}>
                  <JavaText depth={0} text={javaOf(name, names)} />
                  <p>{texts[name]}</p>
                </Menu.Item>
              ))}
            </Menu.Group>
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.Root>
  );
}

/** Returns a statement on one line, with the blocks that come with it. */
function javaOf(name: StatementName, names: JavaNames): string {
  const { java, block } = statementOf(name);
  if (block === 'catch') return `try { … ${java(names)} … }`;
  return block === 'loop' ? `${java(names)} … }` : java(names);
}

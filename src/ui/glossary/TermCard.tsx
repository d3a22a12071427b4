import { PreviewCard } from '@base-ui/react/preview-card';
import { useRef } from 'react';
import { showPanel, hasPanel } from '../../app/store/panels.ts';
import { setUiState } from '../../app/store/playground-store.ts';
import type { PanelTab } from '../../scenario/links/view-state.ts';
import { usePage, usePlayground, useStrings, usePanelStrings } from '../context/playground-context.tsx';
import { kafkaNames, TERM_INFO } from './term-info.ts';
import type { TermId } from '../i18n/terms.ts';

interface TermCardProps {
  readonly id: string;
  readonly term: TermId;
  /** The element that the card is anchored to. */
  readonly word: HTMLElement | SVGElement;
  readonly onStay: () => void;
  readonly onLeave: () => void;
  readonly onClose: () => void;
}

const EDGE = 8;

/**
 * Shows a term's definition, Kafka's name for it and a link to the relevant panel. It is rendered in a portal, inside
 * the term's dialog if there is one.
 */
export function TermCard({ id, term, word, onStay, onLeave, onClose }: TermCardProps) {
  const box = useRef<HTMLDivElement>(null);
  const explanation = usePanelStrings().definitions[term];
  const onOpenChange = (_: boolean, { reason, event }: PreviewCard.Root.ChangeEventDetails): void => {
    if (reason === 'outside-press' && event.target instanceof Node && word.contains(event.target)) return;
    if (reason === 'escape-key') {
      // A surrounding dialog stays open.
      event.preventDefault();
      if (box.current?.contains(document.activeElement) === true) word.focus();
    }
    onClose();
  };
  return (
    <PreviewCard.Root open onOpenChange={onOpenChange}>
      <PreviewCard.Portal container={word.closest('dialog') ?? document.body}>
        <PreviewCard.Positioner
          className="popup-layer"
          positionMethod="fixed"
          anchor={word}
          align="start"
          sideOffset={6}
          alignOffset={-12}
          collisionPadding={EDGE}
        >
          <PreviewCard.Popup
            ref={box}
            id={id}
            className="term-card"
            role="group"
            aria-label={explanation.name}
            onPointerEnter={onStay}
            onPointerLeave={(event) => (event.pointerType === 'touch' ? undefined : onLeave())}
            onClick={(event) => event.stopPropagation()}
            onBlur={(event) => (box.current?.contains(event.relatedTarget) === true ? undefined : onLeave())}
          >
            <b>{explanation.name}</b>
            <Definition term={term} text={explanation.text} onLeave={onClose} />
          </PreviewCard.Popup>
        </PreviewCard.Positioner>
      </PreviewCard.Portal>
    </PreviewCard.Root>
  );
}

/** Renders a term's definition. `onLeave` is called before navigating to a panel. */
export function Definition({
  term,
  text,
  onLeave,
}: {
  readonly term: TermId;
  readonly text: string;
  readonly onLeave: () => void;
}) {
  const { playground } = usePage();
  const strings = useStrings();
  const { tab } = TERM_INFO[term];
  const mode = usePlayground((state) => state.view.run.mode);
  const show = (opened: PanelTab): void => {
    onLeave();
    setUiState(playground.store, { dialog: null });
    showPanel(playground.store, opened);
  };
  return (
    <>
      <p>{text}</p>
      <p className="term-kafka">
        {strings.glossary.inKafka} <code>{kafkaNames(term, mode)}</code>
      </p>
      {tab === null || !hasPanel(mode, tab) ? null : (
        <button type="button" className="link" onClick={() => show(tab)}>
          {strings.glossary.openInspector}
        </button>
      )}
    </>
  );
}

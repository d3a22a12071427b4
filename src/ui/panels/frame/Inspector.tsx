import { useLayoutEffect, useRef, type KeyboardEvent, type RefObject } from 'react';
import { closeInspector, sidePanelOf } from '../../../app/store/panels.ts';
import { usePage, usePlayground, useStrings } from '../../context/playground-context.tsx';
import { PanelSplitter } from './PanelSplitter.tsx';
import { FilesPanel, InspectorTabs, StepsPanel, WhyPanel } from './parts.ts';

/** The Inspector, beside the stage or on a phone as a bottom sheet. An explanation, a story's steps or Files can take its place. */
export function Inspector({ isPhone = false }: { readonly isPhone?: boolean }) {
  const { store } = usePage().playground;
  const strings = useStrings();
  const side = usePlayground(sidePanelOf);
  const files = usePlayground(({ uiState }) => uiState.files);
  const width = usePlayground(({ uiState }) => uiState.panelSizes.width);
  const coversLesson = usePlayground(({ uiState }) => uiState.hasLeft);
  const aside = useRef<HTMLElement>(null);
  // On a phone, Files takes the stage's place.
  const shown = isPhone && side === 'files' ? null : side;
  useFocusInside(aside, shown);
  if (shown === null) return null;
  const isResizable = !isPhone && !coversLesson;
  const closeOnEscape = (event: KeyboardEvent<HTMLElement>): void => {
    // React also passes on the events of a popup, which closes itself.
    const isInside = event.target instanceof Node && event.currentTarget.contains(event.target);
    if (event.key !== 'Escape' || event.defaultPrevented || !isInside || shown !== 'inspector') return;
    event.stopPropagation();
    closeInspector(store);
  };
  return (
    <aside
      ref={aside}
      className="side"
      aria-label={strings.panel.label}
      tabIndex={-1}
      style={isResizable && width !== null ? { width } : undefined}
      onKeyDown={closeOnEscape}
    >
      {isResizable ? <PanelSplitter of="width" /> : null}
      {shown === 'inspector' ? <InspectorTabs /> : null}
      {shown === 'why' ? <WhyPanel /> : null}
      {shown === 'steps' ? <StepsPanel /> : null}
      {shown === 'files' && files !== null ? (
        <div className="tab-panel">
          <FilesPanel look={files} isPhone />
        </div>
      ) : null}
    </aside>
  );
}

/** Moves the focus into the Inspector when the user opens it, and back to the control that did so when it closes. */
function useFocusInside(aside: RefObject<HTMLElement | null>, shown: string | null): void {
  const { store } = usePage().playground;
  const opener = useRef<Element | null>(null);
  useLayoutEffect(() => {
    const isFocusLost = document.activeElement === document.body;
    if (shown !== null) {
      if (opener.current === null || isFocusLost) {
        const isInside = aside.current?.contains(document.activeElement) === true;
        opener.current ??= isInside ? document.body : document.activeElement;
        // A link must not take the focus, least of all from the page around an embed.
        if (!isInside && store.getState().phase !== 'loading') aside.current?.focus({ preventScroll: true });
      }
      return;
    }
    const before = opener.current;
    opener.current = null;
    if (before === null || !isFocusLost) return;
    const target =
      before.isConnected && before !== document.body ? before : document.querySelector('.inspector-button');
    if (target instanceof HTMLElement || target instanceof SVGElement) target.focus();
  }, [aside, shown, store]);
}

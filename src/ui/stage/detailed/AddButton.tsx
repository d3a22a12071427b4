import { memo } from 'react';
import { setUiState, type DialogName } from '../../../app/store/playground-store.ts';
import { usePage, useStrings } from '../../context/playground-context.tsx';
import { Glyph } from '../../components/Icon.tsx';
import { measure } from '../../interactions/measure.ts';
import { outlineOf, type Rect } from '../../layout/geometry.ts';
import { MIN_WIDTH_FOR_NAME } from '../shared/client-sizes.ts';
import { Pressable } from '../shared/Pressable.tsx';
import { SvgText } from '../shared/SvgText.tsx';
import { useGuard, actionOfDialog } from '../../components/use-guard.ts';

/** A dashed add button below a column, which also shows the number of hidden clients. */
export const AddButton = memo(function AddButton({
  box,
  dialog,
  text,
  more,
}: {
  readonly box: Rect;
  readonly dialog: DialogName;
  readonly text: string;
  readonly more: number;
}) {
  const guard = useGuard();
  const { playground } = usePage();
  const strings = useStrings();
  // The button already has a plus icon.
  const counted = strings.stage.more(more).replace('+ ', '');
  // Prefer the count to the label, since the column identifies the button.
  const label =
    more === 0
      ? text
      : ([`${text} · ${counted}`, counted].find((one) => measure(one, { size: 12 }) <= box.width - 26) ?? counted);
  const hasWord = box.width >= MIN_WIDTH_FOR_NAME;
  const textWidth = hasWord ? measure(label, { size: 12 }) + 18 : 12;
  const middle = box.y + box.height / 2;
  const x = box.x + Math.max(6, box.width / 2 - textWidth / 2);
  return (
    <Pressable
      data-button
      {...guard(actionOfDialog(dialog))}
      press={() => setUiState(playground.store, { dialog })}
      label={more > 0 ? `${strings.stage.add(text)}, ${strings.stage.more(more)}` : strings.stage.add(text)}
      hit={
        <rect
          className="hit"
          {...outlineOf(box)}
          rx={10}
          fill="transparent"
          stroke="var(--line-2)"
          strokeDasharray="4 4"
        />
      }
    >
      <Glyph name="plus" x={x} y={middle - 6} size={12} color="var(--ink-2)" weight={1.8} />
      {hasWord ? (
        <SvgText x={x + 18} y={middle + 4} text={label} size={12} color="var(--ink-2)" maxWidth={box.width - 26} />
      ) : null}
    </Pressable>
  );
});

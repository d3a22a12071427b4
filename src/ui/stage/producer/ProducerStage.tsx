import { memo } from 'react';
import { usePlayground } from '../../context/playground-context.tsx';
import type { DrawingProps } from '../shared/drawing-props.ts';
import { CodecComparison } from './codecs/CodecComparison.tsx';

/** Draws the inside of one producer, or the comparison of the codecs. */
export const ProducerStage = memo(function ProducerStage({ size, isEmbedded }: DrawingProps) {
  const isComparing = usePlayground(({ uiState }) => uiState.comparedSample !== null);
  return isComparing ? <CodecComparison size={size} isEmbedded={isEmbedded} /> : <section data-drawing />;
});

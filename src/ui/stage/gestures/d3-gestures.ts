export { drag } from 'd3-drag';
export { select } from 'd3-selection';
export { zoom, zoomIdentity } from 'd3-zoom';
export { listenForTouchDrag } from './touch-drag.ts';

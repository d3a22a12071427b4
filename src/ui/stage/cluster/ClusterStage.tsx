import { memo, useRef, type CSSProperties, type RefObject } from 'react';
import { Icon } from '../../components/Icon.tsx';
import { ActionMenu } from '../../components/ActionMenu.tsx';
import { usePanelStrings } from '../../context/playground-context.tsx';
import { useSize, type Size } from '../../interactions/use-size.ts';
import type { DrawingProps } from '../shared/drawing-props.ts';
import { Gauges } from './Gauges.tsx';
import { LoadCharts } from '../load/LoadCharts.tsx';
import { boxStyle } from '../simple/box-style.ts';
import { CurrentMessage } from '../motion/CurrentMessage.tsx';
import { LessonMarks } from '../shared/CardParts.tsx';
import { AddButton, useAdditions } from './AddButtons.tsx';
import { CELL_ICONS } from './cell-look.ts';
import { ClientCards } from './ClientCards.tsx';
import { ClientMenus } from './ClientMenus.tsx';
import { ClusterStrip } from './ClusterStrip.tsx';
import { BrokerFaults } from './Faults.tsx';
import { Grid } from './Grid.tsx';
import { RowLinks } from './RowLinks.tsx';
import { useGridScene, type GridScene } from './use-grid-scene.ts';
import '../../theme/close-ups.css';
import '../../theme/cluster-stage.css';
import '../../theme/load.css';

/** Draws every partition as a row and every broker as a column, between the clients and above the control plane. */
export const ClusterStage = memo(function ClusterStage({ isEmbedded }: DrawingProps) {
  const strings = usePanelStrings().cluster;
  const area = useRef<HTMLDivElement>(null);
  const size = useSize(area);
  return (
    <section className="cluster-stage" aria-label={strings.label} data-drawing>
      <div ref={area} className="cluster-area">
        {size === null ? null : <Scene root={area} size={size} isEmbedded={isEmbedded} />}
      </div>
    </section>
  );
});

interface SceneProps {
  readonly root: RefObject<HTMLElement | null>;
  readonly size: Size;
  readonly isEmbedded: boolean;
}

function Scene({ root, size, isEmbedded }: SceneProps) {
  const scene = useGridScene(size, isEmbedded);
  const { frame, columns, plan } = scene;
  const style = { height: frame.height, '--cell-height': `${plan.cellHeight}px` } as CSSProperties;
  const tightness = frame.columnWidth < 112 ? ' tight' : '';
  return (
    <div
      className={`cluster-scene on-${frame.form} as-${frame.clients} with-${frame.cells}${tightness}${frame.load === null ? '' : ' under-load'}`}
      style={style}
    >
      {frame.clients === 'menus' ? <ClientMenus frame={frame} /> : <ClientCards frame={frame} />}
      {frame.form === 'phone' && frame.load === null ? <CurrentMessage /> : null}
      <Grid scene={scene}>
        <Corners scene={scene} />
        {frame.load === null ? null : <Gauges frame={frame} columns={columns} />}
      </Grid>
      <BrokerFaults scene={scene} />
      {frame.strip.height === 0 ? null : <ClusterStrip frame={frame} columns={columns} />}
      {frame.load === null ? null : (
        <div className="load-charts-place" style={boxStyle(frame.load.charts)}>
          <LoadCharts
            form={
              frame.load.chartsForm !== 'desktop'
                ? frame.load.chartsForm
                : frame.load.charts.width < 1100
                  ? 'narrow'
                  : 'wide'
            }
          />
        </div>
      )}
      <RowLinks scene={scene} root={root} />
      {frame.form === 'phone' ? <Legend /> : null}
    </div>
  );
}

/** Fills the corners beside the brokers' names with the dashed buttons, and says which brokers are in view. */
function Corners({ scene: { frame, columns, brokers, lines } }: { readonly scene: GridScene }) {
  const strings = usePanelStrings().cluster;
  const additions = useAdditions(['topic', 'broker', 'producer', 'group']);
  const { grid, columnsX, columnsTop, statusX, form, heads } = frame;
  const top = columnsTop + (heads === 'full' ? 6 : 1);
  const hiddenCount = brokers.length - columns.length;
  const isHidden = (host: string): boolean =>
    brokers.some((one) => one.host === host) && !columns.some((one) => one.host === host);
  return (
    <>
      {form === 'desktop' ? <AddButton thing="topic" style={{ left: grid.x + 4, top }} /> : null}
      {form === 'desktop' ? <AddButton thing="broker" style={{ left: statusX + 2, top }} /> : null}
      {form === 'phone' && additions.length > 0 ? (
        <span className="add-menu" style={{ left: grid.x + 4, top }}>
          <ActionMenu className="grid-add" actions={additions}>
            <Icon name="plus" size={11} />
            {strings.addSomething}
          </ActionMenu>
        </span>
      ) : null}
      {heads === 'ids' && form !== 'phone' ? (
        <span className="columns-label" style={{ left: columnsX - 68, top }} aria-hidden="true">
          {strings.things.broker}
        </span>
      ) : null}
      {hiddenCount > 0 ? (
        <span className="columns-count" style={{ left: columnsX, top: grid.y - 16 }}>
          {strings.brokersInView(columns.length, brokers.length)}
          <LessonMarks isAt={(target) => target.kind === 'machine' && isHidden(target.host)} />
        </span>
      ) : null}
      {lines.length === 0 ? (
        <p className="grid-empty" style={{ left: (columnsX + statusX) / 2, top: frame.rowsTop + 40 }}>
          {strings.noTopic}
        </p>
      ) : null}
    </>
  );
}

const LEGEND = ['leader', 'inSync', 'behind', 'adding', 'leaving'] as const;

function Legend() {
  const strings = usePanelStrings().cluster;
  return (
    <p className="grid-legend" aria-hidden="true">
      {LEGEND.map((state) => (
        <span key={state} className={state}>
          <Icon name={CELL_ICONS[state] ?? 'check'} size={13} />
          {state === 'behind' ? strings.justBehind : strings.cells[state]}
        </span>
      ))}
    </p>
  );
}

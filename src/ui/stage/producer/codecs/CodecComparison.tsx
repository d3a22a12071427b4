import { useMemo } from 'react';
import { HEADER_BYTES } from '../../../../app/codecs/codec-facts.ts';
import { compareCodecs } from '../../../../app/codecs/compare-codecs.ts';
import { sampleValues } from '../../../../app/codecs/sample-values.ts';
import { setUiState } from '../../../../app/store/playground-store.ts';
import { CODEC_SAMPLES } from '../../../../scenario/links/view-state.ts';
import { Icon } from '../../../components/Icon.tsx';
import { RadioSwitch } from '../../../components/RadioSwitch.tsx';
import { usePage, usePanelStrings, usePlayground } from '../../../context/playground-context.tsx';
import { SAMPLE_TABS } from '../../../menus/open-comparison.ts';
import type { DrawingProps } from '../../shared/drawing-props.ts';
import { openLevel } from '../../shared/open-level.ts';
import { CodecTable } from './CodecTable.tsx';
import { OwnText, SampleRecord } from './SampleData.tsx';
import { useLoadedCodecs } from './use-loaded-codecs.ts';
import { useOwnText } from './use-own-text.ts';
import '../../../theme/codec-comparison.css';

/** Below this width, a codec's name and CPU cost move above its bars. */
const MIN_WIDE_PX = 560;
/** Below this height, the rows are thinner and the sample record is left out. */
const MIN_TALL_PX = 420;

/** Draws one record and a full batch of the same data, as each codec encodes them. */
export function CodecComparison({ size, isEmbedded }: Pick<DrawingProps, 'size' | 'isEmbedded'>) {
  const { store } = usePage().playground;
  const strings = usePanelStrings().codecComparison;
  const sample = usePlayground(({ uiState }) => uiState.comparedSample ?? 'json');
  const hasCpuSpeeds = usePlayground(({ view }) => view.run.hardware?.compressionNsPerByte !== undefined);
  const [text, setText] = useOwnText();
  const codecs = useLoadedCodecs();
  const values = useMemo(() => sampleValues(sample, text), [sample, text]);
  const comparison = useMemo(() => codecs && compareCodecs(values, codecs), [values, codecs]);
  const form = size.width < MIN_WIDE_PX ? 'narrow' : size.height < MIN_TALL_PX ? 'low' : 'wide';
  return (
    <section className={`codec-stage on-${form}`} aria-label={strings.label} aria-busy={codecs === null} data-drawing>
      <div className="codec-tools" data-control={SAMPLE_TABS}>
        <RadioSwitch
          className="codec-samples"
          label={strings.sample}
          names={CODEC_SAMPLES}
          texts={strings.samples}
          chosen={sample}
          onChoose={(comparedSample) => setUiState(store, { comparedSample })}
        />
        <button
          type="button"
          className="btn"
          onClick={({ currentTarget }) => openLevel(store, { level: 'producer', comparedSample: null }, currentTarget)}
        >
          <Icon name="chevronLeft" size={13} />
          {strings.back}
        </button>
      </div>
      {sample === 'own' ? (
        <OwnText text={text} onChange={setText} lineCount={values.length} comparison={comparison} />
      ) : isEmbedded || form === 'low' ? null : (
        <SampleRecord value={values[0]} isText={sample !== 'random'} />
      )}
      <CodecTable comparison={comparison} />
      <div className="codec-notes">
        <p className="codec-legend">
          <span>
            <i className="batch-header" />
            {strings.legend.header(HEADER_BYTES)}
          </span>
          <span>
            <i className="batch-body" />
            {strings.legend.records}
          </span>
          <span>
            <i className="plain-size" />
            {strings.legend.plain}
          </span>
        </p>
        <p>{hasCpuSpeeds ? strings.hardwareSources : strings.sources}</p>
      </div>
    </section>
  );
}

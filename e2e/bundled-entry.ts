/** What the tests use from `src/` in Node. They import it from `bundled.ts`. */

export { billOnce } from '../src/lessons/course/code/consumers.ts';
export { lessonJson } from '../src/lessons/format/lesson-json.ts';
export { decodeHandIn } from '../src/lessons/results/hand-in.ts';
export { twoReplicas } from '../src/lessons/course/first-steps/two-replicas.ts';
export { scenarioAsChosen } from '../src/scenario/built-in/chosen-scenario.ts';
export { firstLook } from '../src/scenario/built-in/first-look.ts';
export { consumerOf, steadyProducer } from '../src/scenario/format/building-blocks.ts';
export { decodeLink, encodeLink } from '../src/scenario/links/link.ts';
export { packJson } from '../src/scenario/links/packed-link.ts';
export {
  HOST_SEEDS,
  CI_HOST_SEEDS,
  describeHostDivergence,
  hostRunOf,
  playHostRun,
  wideRun,
} from '../src/testing/host-runs.ts';
export { spreadScenario } from '../src/testing/fixtures/spread-cluster.ts';
export { sceneLink, timeOf } from '../src/testing/scenes.ts';
export { en } from '../src/ui/i18n/en.ts';
export { ko } from '../src/ui/i18n/ko.ts';
export { lessonsKo } from '../src/ui/i18n/lessons-ko.ts';
export { hotKey } from '../src/lessons/course/applications/hot-key.ts';
export { FURTHER_PATHS, PATHS } from '../src/lessons/course/paths.ts';
export { builtInScenarios } from '../src/scenario/built-in/built-in-scenarios.ts';
export { ownLesson } from '../src/lessons/own-lesson.test-support.ts';
export { CONTROLLERS_FRAMES, controllersFrameLink } from '../src/testing/controllers-frames.ts';
export { diskFrameLink } from '../src/testing/disk-frames.ts';
export { producerFrameLink } from '../src/testing/producer-frames.ts';

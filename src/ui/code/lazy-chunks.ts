import { lazyComponent } from '../components/lazy-component.tsx';

/** The parts of a code exercise share one lazy chunk. */
const load = () => import('./ExerciseScreen.tsx');

export const CodePanel = lazyComponent(async () => (await load()).CodePanel);
export const ExerciseResults = lazyComponent(async () => (await load()).ExerciseResults);
export const PhoneExercise = lazyComponent(async () => (await load()).PhoneExercise);
export const BackToResults = lazyComponent(async () => (await load()).BackToResults);

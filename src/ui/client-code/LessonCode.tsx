import type { Lesson } from '../../lessons/format/lesson.ts';
import { lazyComponent } from '../components/lazy-component.tsx';

const ClientCode = lazyComponent(async () => (await import('./ClientCode.tsx')).ClientCode);

/** The Code panel of a lesson with `showsCode`. Other lessons do not load it. */
export function LessonCode({ lesson }: { readonly lesson: Lesson }) {
  return lesson.showsCode === undefined ? null : <ClientCode key={lesson.id} lesson={lesson} />;
}

import { lazyComponent } from '../components/lazy-component.tsx';

export const CourseMap = lazyComponent(async () => (await import('./CourseMap.tsx')).CourseMap);

import type { TestResult, Vitest } from 'vitest/node';

interface TestFile {
  readonly moduleId: string;
}

export default class FailureReporter {
  onInit(vitest: Pick<Vitest, 'exit'>): void;
  onTestModuleQueued(file: TestFile): void;
  onTestCaseResult(test: { readonly module: TestFile; result(): Partial<TestResult> }): void;
}

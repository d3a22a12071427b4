import { type Job, prepareJob } from './simulate-job.ts';

// A process that `simulate-pool.ts` forks. Its first message is the job, and each later one is a seed to play.
process.once('message', (job: Job) => {
  const { play } = prepareJob(job);
  process.on('message', (seed: number) => process.send?.(play(seed)));
  process.send?.('ready');
});

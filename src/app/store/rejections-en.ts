/** Why a lesson or the Script panel rejects a command. */
export const rejectionsEn = {
  stillWatching: 'This part of the run belongs to the lesson. You can act once it has ended.',
  notInTask: 'This task does not allow that action.',
  notYet:
    'The cluster is paused until the task begins. Read on, make your prediction if you are asked for one, and press “Try it”.',
  beforeStart: 'The script starts later than this. Select a step first.',
  beforeTask: 'A solution starts after the last step.',
  notAllowed: 'Your task does not allow that action.',
  full: 'The lesson has no room for another action.',
};

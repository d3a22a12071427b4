import { lazy, Suspense } from 'react';
import { usePlayground } from '../context/playground-context.tsx';
import { loadStrings } from '../i18n/dictionary.ts';
import { unreachable } from '../../engine/kernel/assert.ts';
import { lazyComponent } from '../components/lazy-component.tsx';
import { CourseMap } from '../course/lazy-chunks.ts';
import { WriteLesson } from '../lessons/lazy-chunks.ts';
import { BranchesDialog } from '../dialogs/BranchesDialog.tsx';
import { AddConsumerDialog, AddProducerDialog } from '../dialogs/ClientDialogs.tsx';
import { CorruptPageDialog } from '../dialogs/CorruptPageDialog.tsx';
import { CreateTopicDialog } from '../dialogs/CreateTopicDialog.tsx';
import { ElectLeaderDialog } from '../dialogs/ElectLeaderDialog.tsx';
import { OpenDialog } from '../dialogs/OpenDialog.tsx';
import { QuotaDialog } from '../dialogs/QuotaDialog.tsx';
import { ReassignDialog } from '../dialogs/ReassignDialog.tsx';
import { ResetOffsetsDialog } from '../dialogs/ResetOffsetsDialog.tsx';
import { SaveDialog } from '../dialogs/SaveDialog.tsx';
import { ShareDialog } from '../dialogs/ShareDialog.tsx';
import { AddPartitionsDialog, DeleteTopicDialog } from '../dialogs/TopicDialogs.tsx';
import { DeleteRecordsDialog, TopicSettingsDialog } from '../dialogs/TopicSettingsDialog.tsx';
import { RecentRunsDialog } from '../dialogs/RecentRunsDialog.tsx';
import { NewClusterDialog } from '../dialogs/NewClusterDialog.tsx';
import { HandInDialog, LearnersDialog, ShareDraft, ShareLesson, TeachingDialog } from '../teaching/lazy-chunks.ts';
import { download } from '../../downloads/download.ts';

const GifDialog = lazyComponent(async () => (await import('../gif/GifDialog.tsx')).GifDialog);
const GlossaryDialog = lazy(async () => ({
  default: (await download(() => import('../glossary/GlossaryDialog.tsx'))).GlossaryDialog,
}));
/** The palette also searches the actions' English names. */
const PaletteDialog = lazy(async () => {
  const [{ PaletteDialog: Part }] = await Promise.all([
    download(() => import('../palette/PaletteDialog.tsx')),
    loadStrings('en'),
  ]);
  return { default: Part };
});
const ShortcutsDialog = lazy(async () => ({
  default: (await download(() => import('../shortcuts/ShortcutsDialog.tsx'))).ShortcutsDialog,
}));

export function Dialogs() {
  const dialog = usePlayground((state) => state.uiState.dialog);
  const hasLesson = usePlayground((state) => state.uiState.lesson !== null);
  const hasDraft = usePlayground((state) => state.uiState.draftStartUs !== null);
  switch (dialog) {
    case null:
    case 'breakIt':
    case 'onCall':
      return null;
    case 'createTopic':
      return <CreateTopicDialog />;
    case 'addProducer':
      return <AddProducerDialog />;
    case 'addConsumer':
      return <AddConsumerDialog />;
    case 'topicSettings':
      return <TopicSettingsDialog />;
    case 'deleteRecords':
      return <DeleteRecordsDialog />;
    case 'reassign':
      return <ReassignDialog />;
    case 'electLeader':
      return <ElectLeaderDialog />;
    case 'corruptPage':
      return <CorruptPageDialog />;
    case 'addPartitions':
      return <AddPartitionsDialog />;
    case 'deleteTopic':
      return <DeleteTopicDialog />;
    case 'resetOffsets':
      return <ResetOffsetsDialog />;
    case 'quota':
      return <QuotaDialog />;
    case 'branches':
      return <BranchesDialog />;
    case 'glossary':
    case 'palette':
    case 'shortcuts': {
      const Lazy = { glossary: GlossaryDialog, palette: PaletteDialog, shortcuts: ShortcutsDialog }[dialog];
      return (
        <Suspense fallback={null}>
          <Lazy />
        </Suspense>
      );
    }
    case 'lessons':
      return <CourseMap />;
    case 'writeLesson':
      return <WriteLesson />;
    case 'share':
      return hasLesson ? <ShareLesson /> : hasDraft ? <ShareDraft /> : <ShareDialog />;
    case 'teaching':
      return <TeachingDialog />;
    case 'handIn':
      return <HandInDialog />;
    case 'learners':
      return <LearnersDialog />;
    case 'newCluster':
      return <NewClusterDialog />;
    case 'recentRuns':
      return <RecentRunsDialog />;
    case 'save':
      return <SaveDialog />;
    case 'gif':
      return <GifDialog />;
    case 'open':
      return <OpenDialog />;
    default:
      return unreachable(dialog);
  }
}

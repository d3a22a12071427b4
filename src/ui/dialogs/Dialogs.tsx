import { lazy, Suspense } from 'react';
import { usePlayground } from '../app/playground-context.tsx';
import { fetchWords } from '../i18n/dictionary.ts';
import { LessonMap, WriteLesson } from '../lessons/parts.ts';
import { BranchesDialog } from './BranchesDialog.tsx';
import { AddBrokerDialog, AddConsumerDialog, AddProducerDialog, ProduceDialog } from './ClientDialogs.tsx';
import { CompareCodecsDialog } from './CompareCodecsDialog.tsx';
import { CorruptPageDialog } from './CorruptPageDialog.tsx';
import { CreateTopicDialog } from './CreateTopicDialog.tsx';
import { ElectLeaderDialog } from './ElectLeaderDialog.tsx';
import { OpenDialog } from './OpenDialog.tsx';
import { ReassignDialog } from './ReassignDialog.tsx';
import { ResetOffsetsDialog } from './ResetOffsetsDialog.tsx';
import { SaveDialog } from './SaveDialog.tsx';
import { ScenariosDialog } from './ScenariosDialog.tsx';
import { ShareDialog } from './ShareDialog.tsx';
import { AddPartitionsDialog, DeleteTopicDialog } from './TopicDialogs.tsx';
import { DeleteRecordsDialog, TopicSettingsDialog } from './TopicSettingsDialog.tsx';

const GlossaryDialog = lazy(async () => ({ default: (await import('../glossary/GlossaryDialog.tsx')).GlossaryDialog }));
/** Actions are found by their English names, too. */
const PaletteDialog = lazy(async () => {
  const [{ PaletteDialog: Part }] = await Promise.all([import('../palette/PaletteDialog.tsx'), fetchWords('en')]);
  return { default: Part };
});
const ShortcutsDialog = lazy(async () => ({
  default: (await import('../shortcuts/ShortcutsDialog.tsx')).ShortcutsDialog,
}));

export function Dialogs() {
  const dialog = usePlayground((state) => state.look.dialog);
  switch (dialog) {
    case null:
      return null;
    case 'createTopic':
      return <CreateTopicDialog />;
    case 'addProducer':
      return <AddProducerDialog />;
    case 'addConsumer':
      return <AddConsumerDialog />;
    case 'addBroker':
      return <AddBrokerDialog />;
    case 'produce':
      return <ProduceDialog />;
    case 'topicSettings':
      return <TopicSettingsDialog />;
    case 'compareCodecs':
      return <CompareCodecsDialog />;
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
      return <LessonMap />;
    case 'writeLesson':
      return <WriteLesson />;
    case 'share':
      return <ShareDialog />;
    case 'save':
      return <SaveDialog />;
    case 'open':
      return <OpenDialog />;
    default:
      return <ScenariosDialog />;
  }
}

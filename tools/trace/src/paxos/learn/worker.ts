// The thread that grades answers, so that an endless loop or a crash in one cannot take the command with it.
import { parentPort } from 'node:worker_threads';
import { type Files, findExercise } from '@synod/course/internal';
import { gradeExercise } from '@synod/course/node/internal';

export interface GradingRequest {
  readonly name: string;
  readonly files: Files;
}

parentPort?.on('message', ({ name, files }: GradingRequest) => {
  const exercise = findExercise(name);
  if (exercise === undefined) throw new Error(`no exercise named ${name}`);
  // A rejection ends the thread, and the command reports it.
  void gradeExercise(exercise, files).then((grade) => parentPort?.postMessage(grade));
});

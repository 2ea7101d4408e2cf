import type { Grade } from '@synod/course/internal';
import type { JSX } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import { TextEditor } from '../components/text-editor.js';
import type { SpecificationViewState } from '../types.js';
import { useLatest } from '../worker/use-latest.js';
import { DiagramQuiz } from './diagram-quiz.js';
import { saveWork, storedAnswers } from './progress.js';
import type { CourseExercise } from './types.js';
import { type Answer, useAnswer } from './use-answer.js';

interface PanelProps {
  readonly exercise: CourseExercise;
  readonly next: CourseExercise | undefined;
  /** The names of the exercises that run this answer. */
  readonly dependents: readonly string[];
  readonly onGraded: () => void;
  readonly openSpecification: (viewState: SpecificationViewState) => void;
}

/** The link to an exercise. */
export const exerciseRoute = ({ page, name }: CourseExercise): string => `#learn/${page}/${name}`;

/** Grades an answer whenever it changes. A newer answer stops the grading of an older one. */
function useGrade(
  { name }: CourseExercise,
  answer: Answer | undefined,
  onGraded: () => void,
): { readonly grade: Grade | undefined; readonly stop: () => void } {
  const { input, result, problem, stop } = useLatest(answer, async (worker, { text }) => {
    const answers = { ...storedAnswers(), [name]: text };
    const grade = await worker.call('grade', name, answers);
    // Further keys, or another tab, may have changed an answer meanwhile.
    if (Object.entries(storedAnswers()).every(([other, stored]) => stored === answers[other]))
      saveWork(name, { text, hasPassed: grade.verdict === 'passed' });
    onGraded();
    return grade;
  });
  const grade = result ?? (problem && { verdict: 'inconclusive', message: problem.message });
  return { grade: input === answer ? grade : undefined, stop };
}

/** One exercise: its editor, its grade and its hints. */
export function ExercisePanel(props: PanelProps): JSX.Element {
  const { exercise, next, dependents, onGraded, openSpecification } = props;
  const { name, file, given, start, diagrams } = exercise;
  const { answer, version, save, change, replace } = useAnswer(name, dependents, onGraded);
  const text = answer?.text;
  const { grade, stop } = useGrade(exercise, answer, onGraded);
  const problem = useMemo(
    () => (grade?.line === undefined ? undefined : { file, line: grade.line, message: grade.message }),
    [grade?.line, grade?.message],
  );
  const reset = (): void => {
    if (confirm('Discard your answer to this exercise?')) replace(start);
  };
  return (
    <>
      {diagrams === undefined ? (
        <TextEditor
          key={version}
          file={file}
          text={text ?? start}
          problem={problem}
          onChange={change}
          onInput={save}
        />
      ) : (
        <DiagramQuiz diagrams={diagrams} text={text ?? start} onChange={change} />
      )}
      <div role="status" class={`grade ${grade?.verdict ?? ''}`}>
        {grade !== undefined && (
          <GradeText
            {...{ next, openSpecification }}
            grade={diagrams ? { ...grade, line: undefined } : grade}
          />
        )}
        {text === undefined && 'Your answer is graded as you go.'}
        {grade === undefined && text !== undefined && (
          <>
            Grading …{' '}
            <button type="button" class="link" onClick={stop}>
              Stop
            </button>
          </>
        )}
        {name === 'cluster' && grade !== undefined && (
          <p>
            <a href={`#cluster/own/${grade.seed ?? 1}`}>
              Watch {grade.seed === undefined ? 'your cluster' : 'this run'}
            </a>
          </p>
        )}
      </div>
      <Hints hints={exercise.hints} />
      <GivenFiles given={given} />
      <p>
        <button type="button" class="link small" onClick={reset}>
          Start this exercise again
        </button>
      </p>
    </>
  );
}

function GivenFiles({ given }: Pick<CourseExercise, 'given'>): JSX.Element {
  return (
    <>
      {Object.entries(given)
        .filter(([givenFile]) => !givenFile.endsWith('.cfg'))
        .map(([givenFile, content]) => (
          <details key={givenFile}>
            <summary>{givenFile}</summary>
            <pre class="given">
              {content
                .trimEnd()
                .split('\n')
                .map((line, index) => (
                  <span key={index}>{`${line}\n`}</span>
                ))}
            </pre>
          </details>
        ))}
    </>
  );
}

function GradeText({
  next,
  grade,
  openSpecification,
}: Pick<PanelProps, 'next' | 'openSpecification'> & { grade: Grade }): JSX.Element {
  const { verdict, message, line, counterexample } = grade;
  const [headline, ...details] = message.split('\n');
  const title = { passed: 'Passed.', failed: 'Not yet.', inconclusive: 'Inconclusive.' }[verdict];
  return (
    <>
      <p>
        <b>{title}</b> {line !== undefined && `Line ${line}: `}
        {headline}
      </p>
      {details.length > 0 && <pre>{details.join('\n')}</pre>}
      {counterexample !== undefined && (
        <button
          type="button"
          class="btn"
          onClick={() => {
            const { violation: _, ...run } = counterexample;
            openSpecification({ ...run, says: headline ?? '' });
          }}
        >
          Step through this run
        </button>
      )}
      {verdict === 'passed' && next !== undefined && (
        <a href={exerciseRoute(next)}>
          Next: {next.number} {next.title}
        </a>
      )}
    </>
  );
}

function Hints({ hints }: { hints: readonly string[] }): JSX.Element {
  const [shown, setShown] = useState(0);
  return (
    <div class="hints">
      <ol aria-live="polite">
        {hints.slice(0, shown).map((hint) => (
          <li key={hint}>{hint}</li>
        ))}
      </ol>
      <button type="button" class="btn" onClick={() => setShown(shown < hints.length ? shown + 1 : 0)}>
        {shown === hints.length ? 'Hide the hints' : `Show hint ${shown + 1} of ${hints.length}`}
      </button>
    </div>
  );
}

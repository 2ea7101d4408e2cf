import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { BundledFiles } from '../bundled-files.js';
import { ErrorMessage } from '../components/common.js';
import { ChapterText } from '../learn/chapter-text.js';
import { ExercisePanel, exerciseRoute } from '../learn/exercise-panel.js';
import { loadWork } from '../learn/progress.js';
import type { Course, CourseExercise } from '../learn/types.js';
import type { Problem, SpecificationViewState } from '../types.js';
import { problemOf, WorkerClient } from '../worker/client.js';

interface LearnProps {
  /** The name of a page of docs/learn, the name of an exercise, and the positions of the page's pictures. */
  readonly route: readonly string[];
  readonly setRoute: (route: readonly string[]) => void;
  readonly figures: BundledFiles['figures'];
  readonly openSpecification: (viewState: SpecificationViewState) => void;
}

/** The course: a chapter beside one of its exercises. */
export function LearnView(props: LearnProps): JSX.Element {
  const [course, setCourse] = useState<Course>();
  const [problem, setProblem] = useState<Problem>();
  useEffect(() => {
    const worker = new WorkerClient();
    void worker
      .call('course')
      .then(setCourse, (error: unknown) => setProblem(problemOf(error)))
      .finally(() => worker.stop());
    return () => worker.stop();
  }, []);
  if (problem !== undefined) return <ErrorMessage problem={problem} />;
  return course === undefined ? (
    <p class="busy">Loading the course …</p>
  ) : (
    <CoursePage {...props} course={course} />
  );
}

function CoursePage({
  course,
  route: [pageName = '', exerciseName = '', positions = ''],
  setRoute,
  figures,
  openSpecification,
}: LearnProps & { course: Course }): JSX.Element {
  const page = Object.hasOwn(course.pages, pageName) ? pageName : 'README';
  const exercises = course.exercises.filter((exercise) => exercise.page === page);
  const exercise = exercises.find(({ name }) => name === exerciseName) ?? exercises[0];
  const next =
    exercise &&
    course.exercises.slice(course.exercises.indexOf(exercise) + 1).find(({ needsNode }) => !needsNode);
  // A grade changes the marks, which are read from storage.
  const [, setGradeCount] = useState(0);
  useEffect(() => {
    scrollTo(0, 0);
  }, [page]);
  return (
    <div class={exercises.length === 0 ? 'learn text-only' : 'learn'}>
      <ChapterLinks {...{ course, page }} />
      {exercise !== undefined && (
        <button
          type="button"
          class="link to-exercise"
          onClick={() => document.querySelector('.exercise')?.scrollIntoView()}
        >
          Go to the exercises
        </button>
      )}
      <ChapterText
        {...{ figures, positions }}
        text={course.pages[page] ?? ''}
        setPositions={(moved) => setRoute([page, exerciseName, moved])}
      />
      {exercise !== undefined && (
        <section class="exercise" aria-label="Exercises">
          <ExerciseLinks {...{ exercises, positions }} current={exercise} />
          <h2>{exercise.title}</h2>
          {exercise.needsNode ? (
            <p>
              This exercise needs Node.js. In a terminal, run{' '}
              <code>synod learn course --exercise {exercise.number}</code>
            </p>
          ) : (
            <ExercisePanel
              key={exercise.name}
              dependents={course.exercises
                .filter(({ uses }) => uses?.includes(exercise.file))
                .map(({ name }) => name)}
              onGraded={() => setGradeCount((count) => count + 1)}
              {...{ exercise, next, openSpecification }}
            />
          )}
        </section>
      )}
    </div>
  );
}

function ChapterLinks({ course, page }: { course: Course; page: string }): JSX.Element {
  const chapters = [...new Set(course.exercises.map((exercise) => exercise.page))];
  return (
    <nav aria-label="Chapters">
      <a href="#learn" aria-current={page === 'README' ? 'page' : undefined}>
        Contents
      </a>
      {chapters.map((chapter, index) => {
        const title = /^# (.*)/.exec(course.pages[chapter] ?? '')?.[1];
        return (
          <a
            key={chapter}
            href={`#learn/${chapter}`}
            aria-label={title}
            title={title}
            aria-current={chapter === page ? 'page' : undefined}
          >
            {index + 1}
          </a>
        );
      })}
    </nav>
  );
}

function ExerciseLinks({
  exercises,
  current,
  positions,
}: {
  positions: string;
  exercises: readonly CourseExercise[];
  current: CourseExercise;
}): JSX.Element {
  return (
    <nav aria-label="Exercises of this chapter">
      {exercises.map((exercise) => (
        <a
          key={exercise.name}
          href={[exerciseRoute(exercise), positions].filter(Boolean).join('/')}
          aria-current={exercise === current ? 'page' : undefined}
        >
          {exercise.number}
          {loadWork(exercise.name)?.hasPassed === true && (
            <span class="done" role="img" aria-label="passed">
              {' ✓'}
            </span>
          )}
        </a>
      ))}
    </nav>
  );
}

import { chapters, type NumberedExercise, pathsIn, textOf } from '@synod/course/internal';
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { ChapterText } from '../learn/chapter-text.js';
import { ExercisePanel, exerciseRoute } from '../learn/exercise-panel.js';
import { loadWork } from '../learn/progress.js';
import type { SpecificationViewState } from '../types.js';

interface LearnProps {
  /** The name of a page of docs/learn, and the name of an exercise. */
  readonly route: readonly string[];
  readonly openSpecification: (viewState: SpecificationViewState) => void;
}

const titleOf = (page: string): string => /^# (.*)/.exec(textOf(`chapters/${page}`))?.[1] ?? page;
const hasPassed = ({ name }: NumberedExercise): boolean => loadWork(name)?.hasPassed === true;

/** The course: a chapter beside one of its exercises. */
export function LearnView({ route: [pageName, exerciseName], openSpecification }: LearnProps): JSX.Element {
  const page = pathsIn('chapters').includes(`chapters/${pageName}.md`) ? `${pageName}.md` : 'README.md';
  const { exercises = [] } = chapters.find((chapter) => chapter.page === page) ?? {};
  const exercise = exercises.find(({ name }) => name === exerciseName) ?? exercises[0];
  // A grade changes the marks, which are read from storage.
  const [, setGradeCount] = useState(0);
  useEffect(() => scrollTo(0, 0), [page]);
  return (
    <div class="learn">
      <nav aria-label="Chapters">
        <a href="#learn" aria-current={page === 'README.md' ? 'page' : undefined}>
          Contents
        </a>
        {chapters.map((chapter, index) => (
          <a
            key={chapter.page}
            href={`#learn/${chapter.page.replace(/\.md$/, '')}`}
            aria-label={titleOf(chapter.page)}
            title={titleOf(chapter.page)}
            aria-current={chapter.page === page ? 'page' : undefined}
          >
            {index + 1}
          </a>
        ))}
      </nav>
      <ChapterText page={page} />
      {exercise !== undefined && (
        <section class="exercise" aria-label="Exercises">
          <nav aria-label="Exercises of this chapter">
            {exercises.map((other) => (
              <a
                key={other.name}
                href={exerciseRoute(other)}
                aria-current={other === exercise ? 'page' : undefined}
              >
                {other.number}
                {hasPassed(other) && (
                  <span class="done" role="img" aria-label="passed">
                    {' ✓'}
                  </span>
                )}
              </a>
            ))}
          </nav>
          <h2>{exercise.title}</h2>
          {exercise.grader === undefined ? (
            <p>
              This exercise needs Node.js. In a terminal, run{' '}
              <code>synod learn course --exercise {exercise.number}</code>
            </p>
          ) : (
            <ExercisePanel
              key={exercise.name}
              onGraded={() => setGradeCount((count) => count + 1)}
              {...{ exercise, openSpecification }}
            />
          )}
        </section>
      )}
    </div>
  );
}

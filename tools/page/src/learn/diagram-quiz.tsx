import type { JSX } from 'preact';
import { BallotDiagram, BallotLegend } from '../components/ballot-diagram.js';
import { toBallotState } from '../state/ballot-state.js';
import type { CourseExercise } from './types.js';

interface QuizProps {
  readonly diagrams: NonNullable<CourseExercise['diagrams']>;
  /** The answer file, whose lines have the form `A: v1, v2`. */
  readonly text: string;
  readonly onChange: (text: string) => void;
}

const values = ['v1', 'v2'];

/** Exercise 4.1: the safe values are marked below the column of their ballot. */
export function DiagramQuiz({ diagrams, text, onChange }: QuizProps): JSX.Element {
  const names = diagrams.map((_, index) => String.fromCodePoint(65 + index));
  const answers = names.map(
    (name): readonly string[] =>
      new RegExp(`^\\s*${name}\\s*:([^#\\n]*)`, 'im')
        .exec(text)?.[1]
        ?.toLowerCase()
        .match(/v[12]|none/g) ?? [],
  );
  const toggle = (question: number, choice: string): void => {
    const marked = answers[question] ?? [];
    const others = marked.filter((other) => other !== choice && other !== 'none' && choice !== 'none');
    const changed = answers.with(question, marked.includes(choice) ? others : [...others, choice]);
    onChange(names.map((name, index) => `${name}: ${changed[index]?.join(', ') || '?'}\n`).join(''));
  };
  return (
    <div class="diagram-quiz">
      <p>Mark the values that are safe at the last ballot of each diagram. Any two acceptors are a quorum.</p>
      <BallotLegend hasChosen={false} />
      {diagrams.map(({ state, ballot }, question) => {
        const ballotState = toBallotState(state);
        return (
          <fieldset key={question}>
            <legend>{names[question]}</legend>
            {ballotState && <BallotDiagram {...{ ballotState, values }} ballots={ballot + 1} />}
            <p class="toolbar">
              Safe at ballot {ballot}:
              {[...values, 'none'].map((choice) => (
                <button
                  key={choice}
                  type="button"
                  aria-label={`${names[question]}: ${choice}`}
                  class="btn"
                  aria-pressed={answers[question]?.includes(choice)}
                  onClick={() => toggle(question, choice)}
                >
                  {choice}
                </button>
              ))}
            </p>
          </fieldset>
        );
      })}
    </div>
  );
}

---- MODULE Folds ----

\* op(f(x1), op(f(x2), ... base)), where x1 is what `choose` takes of S, x2 what it takes of the rest, and so on.
MapThenFoldSet(op(_, _), base, f(_), choose(_), S) ==
  LET folded[T \in SUBSET S] ==
        IF T = {}
        THEN base
        ELSE LET x == choose(T) IN op(f(x), folded[T \ {x}])
  IN folded[S]
====

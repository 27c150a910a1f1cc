from pbj_rules.bulk.arrow import evaluate_batches as evaluate_batches

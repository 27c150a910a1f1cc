"""Proyek Django yang sudah ada: setelan, tabel dan Celery (`gunicorn django_proyek:application`)."""

import os
from pathlib import Path

import django
from celery import Celery
from django.conf import settings
from django.core.wsgi import get_wsgi_application
from django.db import connection, models

DATA = Path(os.environ.get("DATA", "."))
SQLITE = {"ENGINE": "django.db.backends.sqlite3", "NAME": DATA / "django.sqlite"}  # PostgreSQL needs no options
OPTIONS = {"transaction_mode": "IMMEDIATE", "timeout": 30}  # another request holds the lock while it renders
settings.configure(
    DATABASES={"default": {**SQLITE, "OPTIONS": OPTIONS}},
    MIDDLEWARE=["django_app.Refusals"],
    ROOT_URLCONF="django_app",
    ALLOWED_HOSTS=["localhost"],
)
django.setup()


class StoredCase(models.Model):
    office, name, file = models.CharField(max_length=99), models.CharField(max_length=200), models.JSONField()

    class Meta:
        app_label = "kasus"
        unique_together = ("office", "name")


class Series(models.Model):
    name, last = models.TextField(unique=True), models.IntegerField(default=0)

    class Meta:
        app_label = "kasus"


class Number(models.Model):
    case, paper, value = models.ForeignKey(StoredCase, models.PROTECT), models.TextField(), models.IntegerField()

    class Meta:
        app_label = "kasus"
        unique_together = ("case", "paper")


class Record(models.Model):
    case, text = models.ForeignKey(StoredCase, models.PROTECT), models.TextField()

    class Meta:
        app_label = "kasus"


for model in StoredCase, Series, Number, Record:  # in place of `manage.py migrate`
    if model._meta.db_table not in connection.introspection.table_names():
        with connection.schema_editor() as editor:
            editor.create_model(model)
tasks = Celery(broker=os.environ.get("CELERY_BROKER"), include=["django_app"])
tasks.set_default()  # in the threads of the server, too
application = get_wsgi_application()

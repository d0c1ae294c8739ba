@echo off
rem Runs the command line from any directory, also through a symbolic link. JAVA_OPTS holds options for the JVM.
setlocal
set "script=%~f0"

:follow
for %%f in ("%script%") do set "folder=%%~dpf"
set "link="
rem The listing of a link ends with its target in brackets.
for /f "tokens=2 delims=[]" %%t in ('dir /al "%script%" 2^>nul ^| findstr /c:"<SYMLINK>"') do set "link=%%t"
if not defined link goto run
pushd "%folder%"
for %%f in ("%link%") do set "script=%%~ff"
popd
goto follow

:run
set "jar=%folder%tools-integration\shell\target\partita.jar"
if not exist "%jar%" set "jar=%folder%partita.jar"
if not exist "%jar%" set "jar=%folder%..\lib\partita.jar"
if not exist "%jar%" goto nojar

set "java="
for %%j in (java.exe) do set "java=%%~$PATH:j"
if defined JAVA_HOME if exist "%JAVA_HOME%\bin\java.exe" set "java=%JAVA_HOME%\bin\java.exe"
if not defined java goto nojava

"%java%" -Dsun.misc.unsafe.memory.access=allow %JAVA_OPTS% -jar "%jar%" %*
exit /b %errorlevel%

:nojar
>&2 echo partita: partita.jar is missing; run "mvn -Pquick package" in "%folder%", or copy the jar there
exit /b 1

:nojava
>&2 echo partita: there is no java on the PATH; install Java 17 or newer, or set JAVA_HOME
exit /b 1
